/** The limits on the memory that connections hold for logins, requests and responses. */
@NullMarked
package io.barnabas.server.network.memory;

import org.jspecify.annotations.NullMarked;
