/** Half of the matrix of promises, in the simulator. */
import { testSimulatedCells } from './promises/simulated.ts';

testSimulatedCells(1, 2);
