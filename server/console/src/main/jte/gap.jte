@import io.barnabas.console.messages.MessagesPage.Link
@param Link gap
${gap.title()} <a href="${gap.address()}" target="_blank">Show them in a new tab</a>
