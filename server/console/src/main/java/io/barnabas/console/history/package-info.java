/** The history of the cluster's metrics in the last hours, and its graphs. */
package io.barnabas.console.history;
