/** Addresses and TLS settings that would have no effect are refused, and the error shows what to use instead. */
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { readConfig, readDatabaseConfig } from '../../config/config.ts';
import { ConfigError } from '../../config/config-error.ts';
import { givenServers, readLocalConfig } from '../../config/local-config.ts';
import { type Authority, makeAuthority } from '../support/servers/certificates.ts';

const DATABASE_URL = 'mysql://user:secret-1@db.example:3306/rooftally';
const REDIS_URL = 'redis://:secret-2@redis.example:6379/0';

function faultsOf(settings: Readonly<Record<string, string>>): readonly string[] {
  try {
    readConfig({ DATABASE_URL, REDIS_URL, ...settings });
    return [];
  } catch (error) {
    expect(error).to.be.instanceOf(ConfigError);
    expect((error as ConfigError).message).to.not.include('secret-');
    return (error as ConfigError).faults;
  }
}

describe('addresses of MySQL and Redis', () => {
  let authority: Authority;
  before(() => {
    authority = makeAuthority();
  });
  after(() => authority.remove());

  const refusedParameters: [name: 'DATABASE_URL' | 'REDIS_URL', parameter: string, advice: string][] = [
    ['DATABASE_URL', 'ssl={"ca":"secret-3"}', 'ROOFTALLY_DATABASE_TLS=required'],
    ['DATABASE_URL', 'ssl-mode=REQUIRED', 'ROOFTALLY_DATABASE_TLS=required'],
    ['DATABASE_URL', 'sslmode=require', 'ROOFTALLY_DATABASE_TLS=required'],
    ['DATABASE_URL', 'useSSL=true', 'ROOFTALLY_DATABASE_TLS=required'],
    ['DATABASE_URL', 'tls=true', 'ROOFTALLY_DATABASE_TLS=required'],
    ['DATABASE_URL', 'ssl-ca=/ca.pem', 'ROOFTALLY_DATABASE_CA_FILE'],
    ['DATABASE_URL', 'connectionLimit=5', 'ROOFTALLY_DATABASE_POOL'],
    ['DATABASE_URL', 'sslrootcert=/ca.pem', 'ROOFTALLY_DATABASE_CA_FILE'],
    ['DATABASE_URL', 'tlsCAFile=/ca.pem', 'ROOFTALLY_DATABASE_CA_FILE'],
    ['DATABASE_URL', 'poolSize=5', 'ROOFTALLY_DATABASE_POOL'],
    ['DATABASE_URL', 'charset=latin1', 'remove it'],
    ['DATABASE_URL', 'schema=other', 'remove it'],
    ['REDIS_URL', 'tls=true', 'rediss://'],
    ['REDIS_URL', 'ssl_ca_certs=/ca.pem', 'ROOFTALLY_REDIS_CA_FILE'],
    ['REDIS_URL', 'ssl=true', 'rediss://'],
    ['REDIS_URL', 'ca=/ca.pem', 'ROOFTALLY_REDIS_CA_FILE'],
    ['REDIS_URL', 'username=u', 'redis://user:password@host'],
    ['REDIS_URL', 'auth=secret-3', 'redis://user:password@host'],
    ['REDIS_URL', 'db=3', 'redis://host:6379/2'],
    ['REDIS_URL', 'keyPrefix=x', 'ROOFTALLY_REDIS_PREFIX'],
    ['REDIS_URL', 'maxRetriesPerRequest=3', 'remove it'],
    ['REDIS_URL', 'password=secret-3', 'redis://user:password@host'],
  ];
  for (const [name, parameter, advice] of refusedParameters) {
    it(`RUN-3 ${name} with ?${parameter.split('=')[0]} is refused with the advice: ${advice}`, () => {
      const url = name === 'DATABASE_URL' ? DATABASE_URL : REDIS_URL;
      const faults = faultsOf({ [name]: `${url}?${parameter}` });
      expect(faults).to.have.length(1);
      expect(faults[0])
        .to.include(name)
        .and.to.include(`"${parameter.split('=')[0]}"`)
        .and.to.include(advice);
    });
  }

  it('RUN-3 all errors in an address are reported together', () => {
    // The missing database name, the two parameters, and the "#".
    expect(faultsOf({ DATABASE_URL: 'mysql://host:3306/?ssl=1&pool=5#x' })).to.have.length(4);
  });

  const refusedForms: [name: 'DATABASE_URL' | 'REDIS_URL', address: string, says: string][] = [
    ['DATABASE_URL', 'postgres://host/x', 'mysql://user:password@host:3306/rooftally'],
    ['DATABASE_URL', 'mysql://host:3306', 'name of one database'],
    ['DATABASE_URL', 'mysql://user:100%secret-3@host:3306/x', '%25'],
    ['DATABASE_URL', 'mysql://user:secret-3/x@host:3306/x', 'mysql://user:password@host:3306/rooftally'],
    ['REDIS_URL', 'redis://host/first', 'number of a database'],
    ['REDIS_URL', 'redis+sentinel://host1:26379,host2:26379', 'redis+sentinel://'],
    ['REDIS_URL', 'redis+cluster://host1:6379', 'redis://host:6379/0'],
  ];
  for (const [name, address, expectedText] of refusedForms) {
    it(`RUN-3 ${name} ${address} is refused, and the error shows the correct form`, () => {
      expect(faultsOf({ [name]: address }).join('\n'))
        .to.include(name)
        .and.to.include(expectedText);
    });
  }

  for (const [name, address] of [
    ['REDIS_URL', 'redis://host'],
    ['REDIS_URL', 'redis://host:6379/0?family=6'],
    ['REDIS_URL', 'rediss://user:p%40ss@host:6380/2'],
    ['REDIS_URL', 'redis+sentinel://host/mymaster'],
    ['REDIS_URL', 'redis+sentinel://:p%40ss@host1:26379,host2:26379/my-master/3'],
    ['DATABASE_URL', 'mysql://user:p%23ss@host/rooftally'],
  ]) {
    it(`RUN-3 ${address} is a valid ${name}`, () => {
      expect(faultsOf({ [name!]: address! })).to.deep.equal([]);
    });
  }

  it('RUN-3 a file with a certificate authority turns on TLS to the database', () => {
    const { databaseTls } = readConfig({
      DATABASE_URL,
      REDIS_URL,
      ROOFTALLY_DATABASE_CA_FILE: authority.caFile,
    });
    expect(databaseTls?.ca).to.include('BEGIN CERTIFICATE');
    expect(readConfig({ DATABASE_URL, REDIS_URL }).databaseTls).to.equal(null);
    const trusted = readConfig({ DATABASE_URL, REDIS_URL, ROOFTALLY_DATABASE_TLS: 'required' });
    expect(trusted.databaseTls).to.deep.equal({ ca: undefined });
  });

  it('RUN-3 unusable certificate files and TLS settings without effect are refused', () => {
    const noCertificate = join(dirname(authority.caFile), 'no-certificate.pem');
    writeFileSync(noCertificate, 'nothing');
    const refused: [string, Readonly<Record<string, string>>][] = [
      ['cannot be read (ENOENT)', { ROOFTALLY_DATABASE_CA_FILE: '/nowhere/ca.pem' }],
      ['holds no certificate', { ROOFTALLY_DATABASE_CA_FILE: noCertificate }],
      ['is off', { ROOFTALLY_DATABASE_CA_FILE: authority.caFile, ROOFTALLY_DATABASE_TLS: 'off' }],
      ['rediss://', { ROOFTALLY_REDIS_CA_FILE: authority.caFile }],
      ['no sentinels', { ROOFTALLY_REDIS_SENTINEL_PASSWORD: 'secret-3' }],
    ];
    for (const [expectedText, settings] of refused) {
      const faults = faultsOf(settings);
      expect(faults, expectedText).to.have.length(1);
      expect(faults[0]).to.include(expectedText);
    }
  });

  it('RUN-3 the variables that Kubernetes sets for a service named "rooftally" are ignored', () => {
    const kubernetesVariables = {
      ROOFTALLY_PORT: 'tcp://10.0.0.1:8080',
      ROOFTALLY_SERVICE_HOST: '10.0.0.1',
      ROOFTALLY_SERVICE_PORT: '8080',
      ROOFTALLY_SERVICE_PORT_HTTP: '8080',
      ROOFTALLY_PORT_8080_TCP: 'tcp://10.0.0.1:8080',
      ROOFTALLY_PORT_8080_TCP_PROTO: 'tcp',
      ROOFTALLY_PORT_8080_TCP_PORT: '8080',
      ROOFTALLY_PORT_8080_TCP_ADDR: '10.0.0.1',
    };
    expect(readConfig({ DATABASE_URL, REDIS_URL, ...kubernetesVariables }).http.port).to.equal(8080);
    const inIpv6 = { ...kubernetesVariables, ROOFTALLY_PORT: 'tcp://[fd00::1]:8080' };
    expect(readConfig({ DATABASE_URL, REDIS_URL, ...inIpv6 }).http.port).to.equal(8080);
    expect(faultsOf({ ROOFTALLY_PORT: 'http://10.0.0.1:8080' })).to.have.length(1);
  });

  it('RUN-3 an address without a host, with two databases, or with a wrong "%" in any part is refused', () => {
    for (const address of ['mysql:///x', 'mysql://host/a/b', 'mysql://u%@host/x', 'mysql://host/x%'])
      expect(faultsOf({ DATABASE_URL: address }), address).to.have.length(1);
    for (const address of [
      'redis://host/1x',
      'redis+sentinel://host/name/x',
      'redis+sentinel://host/name?db=1',
    ])
      expect(faultsOf({ REDIS_URL: address }), address).to.have.length(1);
  });

  it('in a local run, the environment replaces defaults but not overrides, and an empty variable is not set', () => {
    const { env } = process;
    const settings = { defaults: { DATABASE_URL }, overrides: { REDIS_URL } };
    try {
      process.env = { DATABASE_URL: 'mysql://given/x', REDIS_URL: 'redis://given' };
      expect(readLocalConfig(settings)).to.include({ databaseUrl: 'mysql://given/x', redisUrl: REDIS_URL });
      process.env = { DATABASE_URL: '', REDIS_URL: '', PATH: '/bin' };
      expect(readLocalConfig(settings).databaseUrl).to.equal(DATABASE_URL);
      expect(givenServers()).to.deep.equal({
        databaseUrl: undefined,
        redisUrl: undefined,
        searchPath: '/bin',
      });
    } finally {
      process.env = env;
    }
  });

  it('RUN-3 commands that need only the database check its address and use its TLS settings too', () => {
    expect(() => readDatabaseConfig({ DATABASE_URL: `${DATABASE_URL}?ssl=1` })).to.throw(
      ConfigError,
      '"ssl"',
    );
    for (const tls of [
      {},
      { ROOFTALLY_DATABASE_TLS: 'required' },
      { ROOFTALLY_DATABASE_CA_FILE: authority.caFile },
    ]) {
      const { databaseUrl, databaseTls } = readConfig({ DATABASE_URL, REDIS_URL, ...tls });
      expect(readDatabaseConfig({ DATABASE_URL, ...tls })).to.deep.equal({ databaseUrl, databaseTls });
    }
  });
});
