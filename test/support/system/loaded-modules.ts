/**
 * Loaded into a real process before its program (`node --import`). It records each module of OpenTelemetry that is
 * loaded, except its API, which prom-client always loads.
 */
import { appendFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

registerHooks({
  load(url, context, next) {
    if (/@opentelemetry\/(?!api\/)/.test(url)) appendFileSync(process.env.TEST_MODULES_FILE!, `${url}\n`);
    return next(url, context);
  },
});
