/**
 * The types that all handlers share, and the table of all handlers. The core's handlers are in one subpackage per subject.
 *
 * <p>{@link io.barnabas.server.handler.RequestHandlers} lists the APIs that this broker serves. ApiVersions is derived from it,
 * so that it advertises only those. A handler is called on a network thread and must not block: it answers at once or keeps the
 * {@link io.barnabas.server.handler.RequestContext} and answers later from any thread.
 *
 * <p>This package does not use ZooKeeper and never blocks. Sockets, Netty and frames are in {@code io.barnabas.server.network},
 * which calls the handlers.
 */
package io.barnabas.server.handler;
