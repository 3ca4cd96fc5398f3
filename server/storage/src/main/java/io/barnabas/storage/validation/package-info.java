/**
 * Validates a batch before it is appended, and sets the header fields that the broker assigns. The code is
 * deterministic: the caller passes the time. This package does not contain the log, files or producer state
 * ({@code io.barnabas.storage.producer}).
 */
@NullMarked
package io.barnabas.storage.validation;

import org.jspecify.annotations.NullMarked;
