/** A third of the cells of the matrix of promises that need real processes. */
import { testRealCells } from '../promises/real.ts';

testRealCells(3, 3);
