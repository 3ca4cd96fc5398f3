@import io.barnabas.console.messages.MessagesPage.Messages
@import io.barnabas.console.messages.MessagesPage.Progress
@import io.barnabas.console.page.Format
@param Messages page
@param Progress progress
<%-- Each step replaces #status. The button stays, so that it keeps the focus and misses no click. --%>
<div id="run">
  <div role="${page.live() == null ? "status" : null}">
    <div id="status">
      @if(page.mistakeAt() < 0)
        @for(var problem : page.problems())
          <p role="alert">${problem}</p>
        @endfor
      @endif
      @if(page.live() != null && page.live().hasEnded())
        <p><mark>The tail has stopped after ten minutes.</mark> <a href="${page.live().next()}">Continue from here</a></p>
      @elseif(page.live() != null)
        <p id="step" hx-get="${page.live().next()}" hx-trigger="${page.live().behind() > 0 ? "load delay:30ms, " : ""}every 1s, resume" hx-sync="this:drop"
          hx-select="#rows > tr" hx-target="#rows" hx-swap="afterbegin" hx-select-oob="#status,#left-out,#gaps:afterbegin">
          <mark class="good running">Live</mark><mark class="halted">Stopped</mark><mark class="paused">Paused</mark>
          <%-- A busy tail is a step or two behind most of the time, and the text would flicker. --%>
          <span class="running">${page.live().behind() > 2_000 ? "Catching up: " + Format.count(page.live().behind()) + " behind." : "The newest 1,000 rows stay."}</span>
          <span class="paused">Close the message to continue.</span>
        </p>
      @elseif(page.hasMoreSteps())
        <%-- The timer repeats a step that has failed. --%>
        <p id="step" class="search" hx-get="${progress.step()}" hx-trigger="load delay:200ms, every 2s, resume" hx-sync="this:drop" hx-select="#rows > tr"
          hx-target="#rows" hx-swap="beforeend" hx-select-oob="#status,#left-out,#more${progress.found() == 0 ? ",#fields" : ""}">
          @if(progress.left() > 0)
            <progress aria-label="Searched" value="${progress.searched()}" max="${progress.searched() + progress.left()}"></progress>
          @else
            <progress aria-label="Searched" class="running"></progress>
          @endif
          <mark class="neutral running">Searching</mark><mark class="halted">Stopped</mark>
        </p>
      @endif
      @if(page.live() != null && page.live().skipped() > 0)
        <p><mark>${Format.count(page.live().skipped())} skipped in all</mark></p>
      @endif
      @if(progress != null)
        <p>
          <strong>${Format.count(progress.found(), "result")}.</strong> Searched ${Format.count(progress.searched(), "message")}.
          @if(progress.left() > 0)
            Up to ${Format.count(progress.left())} more are left.
          @elseif(progress.left() == 0 && page.problems().isEmpty())
            The search is complete.
          @endif
          @if(!progress.skipped().isEmpty())
            Skipped:
            @for(var phrase : progress.skipped())
              <mark>${phrase}</mark>
            @endfor
          @endif
          <small>${progress.note()}</small>
        </p>
      @endif
    </div>
  </div>
  @if(page.hasMoreSteps())
    <button id="stop" type="button" class="plain">Stop</button>
  @endif
</div>
