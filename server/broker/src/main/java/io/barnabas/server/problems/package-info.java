/** The problems that a broker reports about itself to the doctor and the console. */
@NullMarked
package io.barnabas.server.problems;

import org.jspecify.annotations.NullMarked;
