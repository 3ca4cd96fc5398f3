/** Pages that show the settings of brokers, ACLs and quotas. */
package io.barnabas.console.settings;
