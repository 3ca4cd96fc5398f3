/** The handlers that tell clients the brokers, leaders and coordinators of the cluster. */
package io.barnabas.server.handler.discovery;
