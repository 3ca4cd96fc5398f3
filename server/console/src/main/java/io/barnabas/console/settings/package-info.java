/** The pages that list the settings of brokers, the ACLs, the users and the quotas. */
package io.barnabas.console.settings;
