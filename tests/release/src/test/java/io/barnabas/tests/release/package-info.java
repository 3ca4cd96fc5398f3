/** Tests of what users download: the tarball, and the libraries for applications. */
package io.barnabas.tests.release;
