/** The routes for our stations and project companies. */
import type { Route } from '../route.ts';
import { addCompany, changeCompany, listCompanies, showCompany } from './project-companies.ts';
import {
  changeOwnStation,
  createOwnStation,
  listOwnStations,
  searchOwnStations,
  showOwnStation,
} from './stations.ts';

export const STATION_ROUTES: readonly Route[] = [
  listOwnStations,
  searchOwnStations,
  createOwnStation,
  showOwnStation,
  changeOwnStation,
  listCompanies,
  addCompany,
  showCompany,
  changeCompany,
];
