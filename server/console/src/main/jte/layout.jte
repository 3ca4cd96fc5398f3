@import gg.jte.Content
@import io.barnabas.common.AppInfo
@import io.barnabas.console.page.Frame
@import io.barnabas.server.security.KafkaPrincipal
@param Frame frame
@param Content content
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <meta name="htmx-config" content='{"includeIndicatorStyles": false, "allowEval": false}'>
  <title>${frame.title()} - ${frame.cluster()}</title>
  <link rel="icon" href="/assets/icon.svg">
  <link rel="stylesheet" href="/assets/pico.classless.min.css">
  <link rel="stylesheet" href="/assets/uPlot.min.css">
  <link rel="stylesheet" href="/assets/console.css">
  <script src="/assets/htmx.min.js" defer></script>
  <script src="/assets/uPlot.iife.min.js" defer></script>
  <script src="/assets/console.js" defer></script>
</head>
<body>
<header>
  <nav aria-label="Pages">
    <ul>
      @for(var section : io.barnabas.console.page.Section.values())
        <li><a href="${section.path()}" aria-current="${section == frame.section() ? "page" : "false"}">${section.title()}</a></li>
      @endfor
    </ul>
    <small><strong>${frame.cluster()}</strong> Barnabas ${AppInfo.barnabasVersion()}, <span>broker ${frame.brokerId()}@if(!frame.user().principal().equals(KafkaPrincipal.ANONYMOUS)), user ${frame.user().principal().name()}@endif</span></small>
  </nav>
  <p id="stale" role="status" hidden>This broker does not answer. The page shows what was known before.</p>
</header>
<main>
  ${content}
</main>
</body>
</html>
