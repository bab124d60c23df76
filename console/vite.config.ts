/** The console is served by Rooftally itself under /console/ (src/control/serve-console.ts). */
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

export default defineConfig({
  root: import.meta.dirname,
  base: '/console/',
  plugins: [react()],
  build: { outDir: 'dist', emptyOutDir: true, target: 'chrome109', chunkSizeWarningLimit: 1_500 },
  // `npx vite console` beside a running Rooftally, for work on the pages.
  server: { host: '127.0.0.1', proxy: { '/admin': process.env.DEMO_URL ?? 'http://127.0.0.1:8080' } },
});
