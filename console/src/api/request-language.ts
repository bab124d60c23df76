/** Asks the server for texts in the language that the user chose in the console, not the browser's. */
import { LOCALES, readLanguage } from '../texts/language.ts';
import { client } from './generated/client.gen.ts';

client.interceptors.request.use((request) => {
  request.headers.set('Accept-Language', LOCALES[readLanguage()]);
  return request;
});
