"use strict";
/* Applies the chosen theme before the page is drawn. Without a choice, the page follows the system. */
try {
  document.documentElement.style.colorScheme = localStorage.getItem("barnabas-theme") ?? "";
} catch {
  // The browser blocks storage.
}
