/** How the standard `OTEL_…` variables are read. `share` is the fraction of traces that is recorded. */
import { expect } from 'chai';
import { tracingFaults, tracingOf } from '../../config/tracing.ts';

describe('settings of tracing', () => {
  const ON = { OTEL_EXPORTER_OTLP_ENDPOINT: 'https://collector' };

  it('RUN-10 an endpoint or an exporter turns tracing on; while it is off, its settings are not checked', () => {
    for (const env of [
      ON,
      { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'http://c' },
      { OTEL_TRACES_EXPORTER: 'otlp' },
      { ...ON, OTEL_SDK_DISABLED: 'false' },
    ])
      expect([tracingOf(env), tracingFaults(env)]).to.deep.equal([
        { protocol: 'http/protobuf', share: 1 },
        [],
      ]);
    for (const env of [{}, { ...ON, OTEL_SDK_DISABLED: 'TRUE' }, { ...ON, OTEL_TRACES_EXPORTER: 'none' }])
      expect([tracingOf(env), tracingFaults({ ...env, OTEL_TRACES_SAMPLER: 'x' })]).to.deep.equal([null, []]);
  });

  it('the protocol for traces overrides the general one', () => {
    const env = {
      ...ON,
      OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc',
      OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: 'http/json',
    };
    expect(tracingOf(env)?.protocol).to.equal('http/json');
  });

  it('RUN-3 the sampler gives a share from 0 to 1, or is refused', () => {
    for (const [sampler, argument, share] of [
      ['always_on', '0.5', 1],
      ['parentbased_always_off', '0.5', 0],
      ['traceidratio', undefined, 1],
      ['traceidratio', '0', 0],
      ['parentbased_traceidratio', '0.25', 0.25],
      ['traceidratio', '1.01', 'refused'],
      ['traceidratio', '-0.01', 'refused'],
      ['xray', '0.5', 'refused'],
    ] as const) {
      const env = { ...ON, OTEL_TRACES_SAMPLER: sampler, OTEL_TRACES_SAMPLER_ARG: argument };
      expect(tracingFaults(env).length > 0 ? 'refused' : tracingOf(env)?.share, sampler).to.equal(share);
    }
  });

  it('RUN-3 each wrong setting is named', () => {
    const env = {
      OTEL_TRACES_EXPORTER: 'zipkin',
      OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc',
      OTEL_EXPORTER_OTLP_ENDPOINT: 'c:4318',
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'http:///',
    };
    expect(tracingFaults(env).map((fault) => fault.split(':')[0])).to.deep.equal(Object.keys(env));
  });
});
