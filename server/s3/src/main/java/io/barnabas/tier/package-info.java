/**
 * The parts of the built-in store that need libraries which a broker lacks: the client of S3, and the plugin for Apache's brokers. Neither
 * uses the other's library.
 */
@NullMarked
package io.barnabas.tier;

import org.jspecify.annotations.NullMarked;
