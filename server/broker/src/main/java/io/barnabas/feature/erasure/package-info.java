/**
 * Erases the records with certain keys from this broker's logs, and writes receipts for it to the store. No broker coordinates: each does
 * its part, and the one that sees the last reconfirmation ends the erasure.
 */
@NullMarked
package io.barnabas.feature.erasure;

import org.jspecify.annotations.NullMarked;
