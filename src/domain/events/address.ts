/** Decides to which IP addresses a callback may connect (EVT-6). */
import ipaddr from 'ipaddr.js';

/** The kinds of addresses that the settings can allow. Link-local ones, such as a cloud's metadata, are not among them. */
const INTERNAL_RANGES = new Set(['private', 'loopback', 'uniqueLocal', 'carrierGradeNat']);
const GLOBAL_IPV6 = ipaddr.parseCIDR('2000::/3');
/** The metadata services of Alibaba Cloud and of AWS over IPv6 hand out credentials, and lie in internal ranges. */
const METADATA = ['100.100.100.200/32', 'fd00:ec2::254/128'].map((network) => ipaddr.parseCIDR(network));

/**
 * An IPv4-mapped address is judged as its IPv4 address. Other ways to put IPv4 into IPv6 (NAT64, 6to4, Teredo) are
 * refused, because a gateway decides where they lead.
 * @param networks the allowed internal networks, such as `10.2.0.0/16`
 */
export function isAllowedAddress(address: string, networks: readonly string[]): boolean {
  if (!ipaddr.isValid(address)) return false;
  const ip = ipaddr.process(address);
  const isIn = ([base, bits]: ReturnType<typeof ipaddr.parseCIDR>) =>
    base.kind() === ip.kind() && ip.match(base, bits);
  if (METADATA.some(isIn)) return false;
  if (ip.range() === 'unicast') return ip.kind() === 'ipv4' || isIn(GLOBAL_IPV6);
  return INTERNAL_RANGES.has(ip.range()) && networks.some((network) => isIn(ipaddr.parseCIDR(network)));
}

/** Whether the URL's host is an IP address that is not allowed. A host name can be judged only when it is resolved. */
export function namesForbiddenAddress({ hostname }: URL, networks: readonly string[]): boolean {
  // In a URL, an IPv6 address stands in brackets.
  const host = hostname.replace(/^\[|\]$/g, '');
  return ipaddr.isValid(host) && !isAllowedAddress(host, networks);
}
