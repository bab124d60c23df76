import type { Language } from '../../../src/domain/text.ts';

/** Chooses one of two texts, or of two things that make texts. The English one must have the type of the Chinese one. */
export interface Say {
  (en: string, zh: string): string;
  <Value>(en: NoInfer<Value>, zh: Value): Value;
}

export function sayIn(language: Language): Say {
  return <Value>(en: Value, zh: Value) => (language === 'en' ? en : zh);
}
