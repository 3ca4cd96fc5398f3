/**
 * Protects the REST API of Apache's Connect runtime.
 *
 * <p>This package has a jar of its own, which {@code connect-worker.sh} adds to the worker's class path. So it works with any
 * {@code plugin.path}, and can use only the libraries of the runtime.
 */
package io.barnabas.connect.rest;
