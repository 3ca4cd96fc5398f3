/** The parts that all pages share: frame, templates, addresses, formats, and the threads that make pages. */
package io.barnabas.console.page;
