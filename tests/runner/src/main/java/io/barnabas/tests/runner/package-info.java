/** Runs one test class for {@code scripts/test}, and ends a whole build with the results of all modules. */
package io.barnabas.tests.runner;
