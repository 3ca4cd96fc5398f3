/** The handlers that manage topics, leaders, log directories and features, and those of the controller's requests. */
package io.barnabas.server.handler.admin;
