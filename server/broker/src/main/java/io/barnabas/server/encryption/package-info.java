/** The broker's part of encryption at rest: the master keys, and the service that keeps the logs as their topics' settings ask. */
@NullMarked
package io.barnabas.server.encryption;

import org.jspecify.annotations.NullMarked;
