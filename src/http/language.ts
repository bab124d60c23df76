/** The language of an answer: the one that `Accept-Language` prefers, otherwise English. */
import type { Request, Response } from 'express';
import { isText, LANGUAGES, type Language } from '../domain/text.ts';

export function languageOf(request: Request): Language {
  return (request.acceptsLanguages(...LANGUAGES) || 'en') as Language;
}

/** Sets the headers of an answer with texts: `Content-Language`, and `Vary` for caches. @returns the language */
export function setLanguage(response: Response, language = languageOf(response.req)): Language {
  response.set('Content-Language', language).vary('Accept-Language');
  return language;
}

/** Writes JSON in which every text in both languages, `{ en: 'Yes', zh: '是' }`, becomes the string in this language. */
export function jsonIn(language: Language, value: unknown): string {
  return JSON.stringify(value, (_name, part) => (isText(part) ? part[language] : part));
}
