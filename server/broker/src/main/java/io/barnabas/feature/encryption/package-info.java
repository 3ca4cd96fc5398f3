/** The broker's part of encryption at rest: the master keys, and the service that keeps the logs as their topics' settings ask. */
@NullMarked
package io.barnabas.feature.encryption;

import org.jspecify.annotations.NullMarked;
