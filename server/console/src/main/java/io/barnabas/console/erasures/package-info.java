/** The page with the requests to erase keys. */
package io.barnabas.console.erasures;
