/** The handlers with which clients discover the brokers, leaders and coordinators of the cluster. */
package io.barnabas.server.handler.discovery;
