"use strict";
/* A browser keeps a password until the server accepts another one. The link's target accepts only this one. */
document.getElementById("sign-out").addEventListener("click", (event) => {
  event.preventDefault();
  const { href } = event.currentTarget;
  const request = new XMLHttpRequest();
  request.open("GET", href, true, "signed-out", "signed-out");
  request.addEventListener("loadend", () => location.assign(href));
  request.send();
});
