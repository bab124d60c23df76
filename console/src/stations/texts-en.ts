/** English texts for our stations and project companies. `texts-zh.ts` defines the entries and their types. */
import type { OwnStationTexts } from './texts-zh.ts';

export const ownStations: OwnStationTexts = {
  title: 'Our stations',
  about:
    'Our stations with their households and project companies. A station can have bills once it is mapped to a partner.',
  search: 'Number, household or name',
  empty: 'There are no stations yet. Import a file, or create them one by one.',
  nothingFound: 'Nothing matches',
  importFile: 'Import stations',
  mappings: 'Station mappings',
  stationNo: 'Our station number',
  household: 'Household',
  name: 'Station name',
  optional: 'Optional',
  id: 'Our station id',
  idHint: 'Optional: the numeric id that your own platform has. Otherwise one is generated.',
  company: 'Project company',
  companyHint: 'The default for new mappings. Existing mappings keep their company.',
  partners: 'Partners and their numbers',
  notMapped: 'Not mapped',
  create: 'Create station',
  change: 'Change',
  changeTitle: (stationNo) => `Change station ${stationNo}`,
  created: 'The station was created.',

  companies: {
    title: 'Project companies',
    about:
      'The companies to which our stations belong. An import of stations creates a company for each new name.',
    search: 'Name or id',
    empty: 'There are no project companies yet. Import your stations, or create a company here.',
    name: 'Name',
    id: 'Project company id',
    stations: 'Stations',
    mappings: 'Mappings',
    create: 'Create project company',
    rename: 'Rename',
    renameTitle: (name) => `Rename “${name}”`,
    renameAbout: 'All stations and mappings of this company will show the new name.',
    created: 'The project company was created.',
    choose: 'Choose one, or type a new name',
    createNamed: (name) => `Create the project company “${name}”`,
  },
};
