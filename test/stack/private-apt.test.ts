import { expect } from 'chai';
import { chooseOwnRepository } from '../../src/stack/private-apt.ts';

const PRINTED = `
'http://mirror.example/debian/dists/bookworm/InRelease' mirror.example_debian_dists_bookworm_InRelease 0
'http://mirror.example/debian/dists/bookworm/main/binary-amd64/Packages.xz' bookworm_main_binary-amd64_Packages 0
'http://mirror.example/debian/dists/bookworm/main/binary-all/Packages.xz' bookworm_main_binary-all_Packages 0
'http://mirror.example/debian/dists/bookworm/contrib/binary-amd64/Packages.xz' bookworm_contrib_Packages 0
'http://mirror.example/debian-security/dists/bookworm-security/main/binary-amd64/Packages.xz' security_Packages 0
'https://elsewhere.example/tools/dists/nodistro/main/binary-amd64/Packages.xz' elsewhere_Packages 0
`;

describe('stack: the package mirror of the machine', () => {
  it('the mirror with the release of this machine is used', () => {
    expect(chooseOwnRepository(PRINTED, 'bookworm')).to.deep.equal({
      uri: 'http://mirror.example/debian',
      suite: 'bookworm',
      components: ['main', 'contrib'],
    });
  });

  it('if the release is unknown, the usual names are tried', () => {
    expect(chooseOwnRepository(PRINTED.replaceAll('/bookworm/', '/unstable/'), '')?.suite).to.equal(
      'unstable',
    );
  });

  it('there is none if apt has no configured mirror', () => {
    expect(chooseOwnRepository('', 'bookworm')).to.equal(null);
  });

  it('the release of this machine is preferred to the usual names, in whatever order apt lists them', () => {
    const printed = ['sid', 'testing', 'stable', 'bookworm']
      .map((suite) => PRINTED.replaceAll('/bookworm/', `/${suite}/`))
      .join('');
    expect(
      ['bookworm', 'other'].map((codename) => chooseOwnRepository(printed, codename)?.suite),
    ).to.deep.equal(['bookworm', 'stable']);
  });
});
