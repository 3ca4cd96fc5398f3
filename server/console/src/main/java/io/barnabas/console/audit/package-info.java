/** The page with the state and the latest entries of the audit log. */
package io.barnabas.console.audit;
