/**
 * The HTML frame of the few pages outside the console, such as the sign-in. They contain no script and load nothing
 * from other sites.
 */
import type { Response } from 'express';

const CONTENT_SECURITY = [
  "default-src 'none'",
  "style-src 'unsafe-inline'",
  "img-src 'self' data:",
  "form-action 'self'",
  "frame-ancestors 'none'",
  "base-uri 'none'",
].join('; ');

export interface PageText {
  readonly language: string;
  readonly title: string;
  /** HTML. The caller must escape everything that came from outside. */
  readonly body: string;
}

export function sendPage(response: Response, status: number, page: PageText): void {
  response
    .status(status)
    .set({
      'Content-Security-Policy': CONTENT_SECURITY,
      'Cache-Control': 'no-store',
    })
    .type('html')
    .send(pageHtml(page));
}

const ESCAPES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

export function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (character) => ESCAPES[character]!);
}

export function link(address: string, html: string, look: 'text' | 'button' = 'text'): string {
  return `<a${look === 'button' ? ' class="button"' : ''} href="${escapeHtml(address)}">${html}</a>`;
}

/** The logo, a roof under the sun. */
const LOGO = `<svg class="mark" viewBox="0 0 64 64" aria-hidden="true">
  <circle cx="45" cy="18" r="9" fill="#f5b83d"/>
  <path d="M6 42 29 22l23 20" fill="none" stroke="currentColor" stroke-width="5" stroke-linecap="round" stroke-linejoin="round"/>
  <path d="M14 52h30M20 45h18" fill="none" stroke="currentColor" stroke-width="4" stroke-linecap="round" opacity=".55"/>
</svg>`;

function pageHtml({ language, title, body }: PageText): string {
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<link rel="icon" type="image/svg+xml" href="/console/mark.svg">
<title>${escapeHtml(title)} · Rooftally</title>
<style>${STYLE}</style>
</head>
<body>
<main>
<header>${LOGO}<span>Rooftally</span></header>
${body}
</main>
</body>
</html>
`;
}

const STYLE = `
:root { color-scheme: light dark; --text: #16302b; --mutedText: #536862; --border: #dde5e2; --card: #fff; --field: #fbfdfc;
  --background: linear-gradient(160deg, #fdf3dc 0%, #e9f2ee 45%, #dce9ee 100%); --accent: #14695a; --accentText: #fff; --error: #b3261e; --errorBackground: #fdeceb; }
@media (prefers-color-scheme: dark) { :root { --text: #e6efec; --mutedText: #a5b8b2; --border: #2b3b36; --card: #15211e; --field: #0f1b18;
  --background: linear-gradient(160deg, #1d2a22 0%, #0e1917 55%, #101d24 100%); --accent: #55c2ab; --accentText: #06231d; --error: #ff9d92; --errorBackground: #3a1a17; } }
* { box-sizing: border-box; }
body { margin: 0; min-height: 100vh; display: grid; place-items: center; padding: 1.5rem; background: var(--background); color: var(--text);
  font: 16px/1.5 system-ui, -apple-system, "Segoe UI", "PingFang SC", "Microsoft YaHei", sans-serif; }
main { width: 100%; max-width: 25rem; background: var(--card); border: 1px solid var(--border); border-radius: 18px; padding: 2.25rem 2rem 2rem;
  box-shadow: 0 24px 60px -30px rgb(10 40 35 / .45); }
header { display: flex; align-items: center; gap: .7rem; font-weight: 650; font-size: 1.15rem; letter-spacing: .01em; }
.mark { width: 2.4rem; height: 2.4rem; color: var(--accent); }
h1 { font-size: 1.5rem; line-height: 1.25; margin: 1.4rem 0 .35rem; font-weight: 650; }
p { margin: 0 0 1.2rem; color: var(--mutedText); }
label { display: block; font-size: .875rem; font-weight: 600; margin: 1rem 0 .35rem; }
label small { font-weight: 400; color: var(--mutedText); }
input { width: 100%; font: inherit; color: inherit; background: var(--field); border: 1px solid var(--border); border-radius: 10px; padding: .65rem .8rem; }
input:focus-visible, button:focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; border-color: var(--accent); }
button, .button { width: 100%; margin-top: 1.5rem; font: inherit; font-weight: 650; color: var(--accentText); background: var(--accent); border: 0; border-radius: 10px;
  padding: .75rem; cursor: pointer; }
button:hover, .button:hover { filter: brightness(1.07); }
a { color: var(--accent); }
.button { display: block; text-align: center; text-decoration: none; }
.button + p { margin: .7rem 0 1.4rem; text-align: center; font-size: .875rem; }
summary { cursor: pointer; font-size: .925rem; color: var(--mutedText); }
summary + p { margin: .7rem 0 0; font-size: .875rem; }
.identity { padding: .8rem; border: 1px solid var(--border); border-radius: 10px; color: var(--text); text-align: center; overflow-wrap: anywhere; }
.bad { margin: 1rem 0 0; padding: .7rem .85rem; border-radius: 10px; background: var(--errorBackground); color: var(--error); font-size: .925rem; }
footer { margin-top: 1.4rem; padding-top: 1.1rem; border-top: 1px solid var(--border); font-size: .84rem; color: var(--mutedText); }
code { font-size: .92em; }
`;
