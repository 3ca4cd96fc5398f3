/** Writes responses to a socket, with sendfile for log files, and tracks what the socket has not taken yet. */
@NullMarked
package io.barnabas.server.network.response;

import org.jspecify.annotations.NullMarked;
