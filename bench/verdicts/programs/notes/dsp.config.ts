export { trafficConfig as default } from '../service-kit/traffic-config.ts';
