/** The program behind {@code scripts/mutate}: measures with <a href="https://pitest.org">PIT</a> which wrong changes the unit tests notice. */
package io.barnabas.tests.mutation;
