@import io.barnabas.console.action.SchemaRegistration.Check
@import io.barnabas.console.integration.SubjectPage
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@param Frame frame
@param Check page
@template.layout(frame = frame, content = @`
  <h1>${frame.title()}</h1>
  @if(page.token() != null)
    <article><mark class="good">${page.latest() == null ? "Valid" : "Compatible"}</mark> ${page.verdict()}</article>
  @else
    <article class="problem bad">
      <p><strong>${page.verdict()}</strong></p>
      @for(var objection : page.objections())
        <p>${Format.cut(objection, 500)}</p>
      @endfor
    </article>
  @endif
  <div class="columns">
    @if(page.latest() != null || page.token() != null)
      <section>
        <h2>${page.latest() == null ? "The first version" : "Changes since version " + page.latest().number()}</h2>
        @template.diff(lines = page.changes())
        @template.references(schema = page.schema())
      </section>
    @endif
    @if(page.token() == null)
      <section>
        <h2>Your schema</h2>
        @template.schemaform(subject = page.subject(), type = page.schema().type(), text = page.schema().schema())
      </section>
    @endif
  </div>
  @if(page.token() != null)
    <form method="post" action="/actions/confirm">
      <input type="hidden" name="token" value="${page.token()}">
      <button>Register the schema</button>
      <a class="button" href="${page.latest() == null ? "/schemas" : SubjectPage.address(page.subject(), "")}">Cancel</a>
    </form>
  @endif
  <%-- Tells the script that this page may have answered a POST. --%>
  <span id="action-step" hidden></span>
`)
