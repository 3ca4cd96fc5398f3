/** Checks the requests to the REST API of Apache's Connect runtime. */
@NullMarked
package io.barnabas.connect.rest;

import org.jspecify.annotations.NullMarked;
