@import gg.jte.Content
@import io.barnabas.common.AppInfo
@import io.barnabas.console.page.Assets
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.Section
@import io.barnabas.server.security.KafkaPrincipal
@param Frame frame
@param Content content
<%-- A link for the breadcrumbs, between the section and this page. --%>
@param Content parent = null
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="htmx-config" content='{"includeIndicatorStyles": false, "allowEval": false, "timeout": 60000}'>
  <title>${frame.title()} - ${frame.cluster()}</title>
  <link rel="icon" href="/assets/icon.svg">
  <link rel="stylesheet" href="/assets/uPlot.min.css?v=${Assets.VERSION}">
  <link rel="stylesheet" href="/assets/console.css?v=${Assets.VERSION}">
  <script src="/assets/theme.js?v=${Assets.VERSION}"></script>
  <script src="/assets/htmx.min.js?v=${Assets.VERSION}" defer></script>
  <script src="/assets/uPlot.iife.min.js?v=${Assets.VERSION}" defer></script>
  <script src="/assets/console.js?v=${Assets.VERSION}" defer></script>
</head>
!{boolean seesCluster = frame.user().mayDescribeCluster();}
<body>
<nav id="sidebar" aria-label="Pages" popover>
  <a class="skip" href="#top">Skip to the content</a>
  <a class="brand" href="/"><img src="/assets/icon.svg" alt="">Barnabas</a>
  @for(var group : frame.sidebar().entrySet())
    @if(!group.getKey().isEmpty())
      <p>${group.getKey()}</p>
    @endif
    <ul>
      @for(var section : group.getValue())
        @template.entry(section = section, current = frame.section())
      @endfor
    </ul>
  @endfor
  @if(seesCluster && !frame.off().isEmpty())
    <details open="${frame.off().contains(frame.section())}">
      <summary>Turned off</summary>
      <ul>
        @for(var section : frame.off())
          @template.entry(section = section, current = frame.section())
        @endfor
      </ul>
    </details>
  @endif
  <small>Barnabas ${AppInfo.barnabasVersion()}, <span>broker ${frame.brokerId()}@if(!frame.user().principal().equals(KafkaPrincipal.ANONYMOUS)), user ${frame.user().principal().name()}@endif</span></small>
  @if(!frame.signOutPath().isEmpty())
    <ul><li>@template.signout(path = frame.signOutPath())</li></ul>
  @endif
</nav>
<header>
  <button id="menu" class="plain" popovertarget="sidebar" aria-label="Menu">@template.icon(name = "menu")</button>
  <nav aria-label="Breadcrumbs">
    <ol>
      <li><a href="/">${frame.cluster()}</a></li>
      @if(frame.section().group() != null && !frame.title().equals(frame.section().title()))
        <li><a href="${frame.section().path()}">${frame.section().title()}</a></li>
      @endif
      @if(parent != null)
        <li>${parent}</li>
      @endif
      <li aria-current="page">${frame.title()}</li>
    </ol>
  </nav>
  <form id="jump" role="search" aria-label="Cluster" action="${Section.SEARCH.path()}">
    @template.icon(name = "search")
    <input type="search" name="q" autocomplete="off" placeholder="${seesCluster ? "Topic, group or broker" : "Topic or group"}" aria-label="Go to a topic, group or broker" aria-keyshortcuts="/"
           hx-get="${Section.SEARCH.path()}?suggest=true" hx-trigger="input changed delay:150ms" hx-select="#results > *" hx-target="#suggestions">
    <kbd aria-hidden="true">/</kbd>
    <div id="suggestions"></div>
  </form>
  <select id="zone" aria-label="Time zone" title="Time zone" autocomplete="off"><option>UTC</option></select>
  <button id="theme" class="plain" aria-label="Switch between light and dark">@template.icon(name = "theme")</button>
  <p id="stale" role="status" hidden></p>
</header>
<main>
  <div id="top" tabindex="-1"></div>
  ${content}
</main>
</body>
</html>
