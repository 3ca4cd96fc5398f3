@import io.barnabas.console.page.Assets
@import io.barnabas.console.page.Templates
@param String path
@param boolean isButton = false
<a id="sign-out" class="${isButton ? "button" : null}" href="${path}">@template.icon(name = "sign-out")Sign out</a>
@if(path.equals(Templates.SIGN_OUT))
  <script src="/assets/sign-out.js?v=${Assets.VERSION}" defer></script>
@endif
