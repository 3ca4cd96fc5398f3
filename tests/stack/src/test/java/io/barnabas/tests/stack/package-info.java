/** Tests of the local stack: {@code bin/barnabas} and the real components that it installs. */
package io.barnabas.tests.stack;
